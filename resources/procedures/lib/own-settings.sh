# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
manifest='{manifest}'
. ./fail.sh
own_settings='SqlSettings.DriverName SqlSettings.DataSource SqlSettings.DataSourceReplicas
  SqlSettings.DataSourceSearchReplicas FileSettings.Directory PluginSettings.Directory
  PluginSettings.ClientDirectory LogSettings.FileLocation ServiceSettings.SiteURL
  ServiceSettings.ListenAddress ServiceSettings.ConnectionSecurity ServiceSettings.TLSCertFile
  ServiceSettings.TLSKeyFile ServiceSettings.UseLetsEncrypt ServiceSettings.Forward80To443'
take_all_from_backup() {
  echo 'The current settings cannot be read, so all of them have to come from the backup.'
  grep -sxF "host=$(uname -n)" "$manifest" || fail 'That needs a whole backup of this host.'
}

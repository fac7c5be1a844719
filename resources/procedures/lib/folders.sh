# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
parts='{parts}'
config='{configFolder}'
plugins='{pluginFolder}'
web_plugins='{webPluginFolder}'
uploads='{dataFolder}'
folder_of() {
  case $1 in
    config) realpath -m "$config" ;;
    plugins) realpath -m "$plugins" ;;
    client-plugins) realpath -m "$web_plugins" ;;
    data) realpath -m "$uploads" ;;
  esac
}

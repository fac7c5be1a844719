# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
deb='{deb}'
rpm='{rpm}'
has_apt() { command -v apt-get >/dev/null; }
install_package() {
  if has_apt; then apt-get install -y "$@" "$deb"; else dnf install -y "$rpm"; fi
}

# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
deb='{deb}'
rpm='{rpm}'
has_apt() { command -v apt-get >/dev/null; }
# shellcheck disable=SC2120
install_package() {
  has_apt || { dnf install -y "$rpm"; return; }
  held=$(apt-mark showhold "${deb%%=*}")
  apt-get install -y --allow-change-held-packages "$@" "$deb"
  [ -z "$held" ] || apt-mark hold "$held"
}

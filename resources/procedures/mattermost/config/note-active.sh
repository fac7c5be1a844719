# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Notes the id of the active configuration. An earlier note gets a number. It can be run again.
note='{activeNote}'
set -eu
. ./home.sh
# shellcheck source=query.postgres.sh
. './query.{driver}.sh'
trap 'rm -f config-id.part' EXIT
query 'SELECT Id FROM Configurations WHERE Active' | grep -xE '[a-z0-9]+' >config-id.part
hand_over config-id.part
mv --backup=numbered config-id.part "$note"

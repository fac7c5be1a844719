# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Lists the accounts whose passwords the old version cannot check. It can be run again.
set -eu
. ./home.sh
. ./query.postgres.sh
umask 077
cd "$home"
query "SELECT email FROM users WHERE password LIKE '_pbkdf2%' AND deleteat = 0" >locked-out.txt
hand_over locked-out.txt
wc -l locked-out.txt

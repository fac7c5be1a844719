# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Dumps the database. A failure deletes the unfinished backup.
database='{dbName}'
set -eu
. ./unfinished.sh
mysqldump --single-transaction "$database" >database.sql
echo "The dump is $backup/database.sql"
grep -aE '^-- (Host:|Dumping data for table .[Pp]osts.$|Dump completed)' database.sql

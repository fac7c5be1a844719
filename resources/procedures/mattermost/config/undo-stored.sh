# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Undoes this change of settings in the database. The replaced row stays.
# It can be run again.
# Effect: Replaces the active configuration in the database. The old one stays.
note='{activeNote}'
set -eu
. ./work.sh
. ./own-copy.sh
. ./undo-settings.sh
# shellcheck source=query.postgres.sh
. './query.{driver}.sh'
note=$(own_copy "$note")
id=$(grep -xE '[a-z0-9]+' "$note")
query "SELECT Value FROM Configurations WHERE Id = '$id'" >"$work/old"
query 'SELECT Value FROM Configurations WHERE Active' >"$work/now"
[ -s "$work/old" ] || { echo "The earlier configuration $id is gone." >&2; exit 1; }
undone "$work/old" "$work/now" >"$work/new"
if ! cmp -s "$work/new" "$work/old"; then
  ! cmp -s "$work/new" "$work/now" || exit 0
  id=$(od -An -N13 -tx1 /dev/urandom | tr -d ' \n')
  value=$(text_of "$(od -An -v -tx1 "$work/new" | tr -d ' \n')")
  # Not as an argument, because it holds passwords.
  printf "INSERT INTO Configurations (Id, Value, CreateAt) VALUES ('%s', %s, %s);\n" \
    "$id" "$value" "$(date +%s)000" | query ''
fi
query "BEGIN; UPDATE Configurations SET Active = NULL WHERE Active;
  UPDATE Configurations SET Active = true WHERE Id = '$id'; COMMIT;
  SELECT Id FROM Configurations WHERE Active" | grep -x "$id"

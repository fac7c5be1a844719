# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Unpacks the program beside the running one, with the same owner, and tries it.
# It can be run again.
folder='{downloadFolder}'
archive='{tar}'
user='{user}'
set -eu
. ./room.sh
. ./keep.sh
. ./unpacked.sh
. ./moved.sh
rm -rf "$stage/new.part"
size=$(gzip -l "$folder/$archive" | awk 'NR == 2 { print int($2 / 1024) }')
need_room "$size" "$(df -Pk "$install/")"
keep program "$stage"
trap 'rm -rf "$stage/new.part"' EXIT
install -d -m 755 "$stage" "$stage/new.part"
cd "$stage/new.part"
tar -xf "$folder/$archive" --strip-components=1
chown -hR --reference="$install/bin/mattermost" .
[ ! -e "$install/client/root.html" ] || chown -hR --reference="$install/client/root.html" client
runuser -u "$user" -- bin/mattermost version
rm -rf config data logs plugins client/plugins
find . ! -type d -printf '%P\n' | note_release "$version" .
names=$(find . -mindepth 1 -maxdepth 1 ! -name client -printf '%P\n')
echo "$names" >.names
if getcap "$install/bin/mattermost" 2>/dev/null | grep -q cap_net_bind_service; then
  setcap cap_net_bind_service=+ep bin/mattermost
fi
cd "$stage"
if [ -d old ]; then # of an earlier switch
  ! cmp -s new.part/bin/mattermost "$install/bin/mattermost" || exit 0
  mv -T --backup=numbered old "$stage/older"
fi
discard_unpacked
mv -T new.part new
stray_uploads | need_clear_way

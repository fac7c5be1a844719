# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Container images in the layouts that `docker save` and `podman save` write, made without an engine."""
import gzip
import hashlib
import io
import json
import tarfile
from pathlib import Path

from production import run

LAYOUTS = 'classic', 'podman', 'docker 25', 'containerd', 'containerd, zstd', 'oci archive'


def archive(files):
    """Bytes make a file, and a text makes a symbolic link."""
    content = io.BytesIO()
    with tarfile.open(fileobj=content, mode='w') as tar:
        for name, data in files.items():
            entry = tarfile.TarInfo(name)
            if isinstance(data, str):
                entry.type, entry.linkname, data = tarfile.SYMTYPE, data, b''
            entry.size = len(data)
            tar.addfile(entry, io.BytesIO(data))
    return content.getvalue()


def program_layer(changes='', folder=''):
    program = Path(__file__).with_name('mattermost').read_text().replace('# changes', changes)
    return archive({f'{folder}mattermost/bin/mmctl': b'', f'{folder}mattermost/bin/mattermost': program.encode()})


def digest(data):
    return hashlib.sha256(data).hexdigest()


def image(layout, *images, omit=None):
    """Each of `images` lists its layers, the lowest first. The layer number `omit` is named, but left out."""
    files, listed, manifests = {}, [], []

    def blob(data):
        data = data if isinstance(data, bytes) else json.dumps(data, indent=2).encode()
        files[f'blobs/sha256/{digest(data)}'] = data
        return {'digest': f'sha256:{digest(data)}', 'size': len(data)}

    def add_layer(number, data):
        if layout == 'classic':
            name = f'{digest(data + bytes([number]))}/layer.tar'
            files[name] = next((f'../{other}' for other in files if files[other] == data), data)
        elif layout == 'podman':
            name = f'{digest(data)}.tar'
            files.update({name: data, f'{digest(name.encode())}/layer.tar': f'../{name}'})
        else:
            if layout != 'docker 25':
                data = run('zstd', input=data) if 'zstd' in layout else gzip.compress(data)
            name = 'blobs/' + blob(data)['digest'].replace(':', '/')
        return name

    for layers in images:
        names = [add_layer(*each) for each in enumerate(layers)]
        config = json.dumps({'rootfs': {'diff_ids': [f'sha256:{digest(each)}' for each in layers]}}).encode()
        config_name = f'{digest(config)}.json'
        if layout in ('classic', 'podman'):
            files[config_name] = config
        else:
            config_name = f'blobs/sha256/{digest(config)}'
            manifests.append(blob({'config': blob(config), 'layers': [blob(files[name]) for name in names]}))
        listed.append({'Config': config_name, 'RepoTags': ['mattermost/server:11.7.13'], 'Layers': names})
        if layout == 'docker 25':
            listed[-1]['LayerSources'] = {each['digest']: each for each in map(blob, layers)}
        if omit is not None:
            del files[names[omit]]
    if 'containerd' in layout:  # the registry's index, with a platform that was not pulled
        manifests = [blob({'manifests': [*manifests, {'digest': 'sha256:' + 64 * '0'}]})]
    if manifests:
        files.update({'index.json': json.dumps({'manifests': manifests}).encode(), 'oci-layout': b'{}'})
    if layout != 'oci archive':
        files['manifest.json'] = json.dumps(listed).encode()
    return archive(dict(sorted(files.items())))

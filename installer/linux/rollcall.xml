<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-FileCopyrightText: 2026 The Rollcall authors -->
<!-- SPDX-License-Identifier: GPL-3.0-or-later -->
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-rollcall-cluster+json">
    <comment>Rollcall cluster file</comment>
    <comment xml:lang="de">Rollcall-Clusterdatei</comment>
    <comment xml:lang="es">Archivo de clúster de Rollcall</comment>
    <comment xml:lang="fr">Fichier de cluster Rollcall</comment>
    <comment xml:lang="ja">Rollcall クラスターファイル</comment>
    <sub-class-of type="application/json"/>
    <icon name="rollcall"/>
    <glob pattern="*.rollcall.json"/>
    <!-- Weighs less than JSON's own pattern, so that other JSON files keep their type. -->
    <glob pattern="*.json" weight="40"/>
    <magic priority="60">
      <match type="string" offset="0:200" value='"schema": 1,'>
        <match type="string" offset="0:200" value='"name"'>
          <match type="string" offset="0:400" value='"product"'/>
        </match>
      </match>
    </magic>
  </mime-type>
  <mime-type type="application/x-rollcall-recording">
    <comment>Rollcall recording</comment>
    <comment xml:lang="de">Rollcall-Aufzeichnung</comment>
    <comment xml:lang="es">Grabación de Rollcall</comment>
    <comment xml:lang="fr">Enregistrement Rollcall</comment>
    <comment xml:lang="ja">Rollcall の記録</comment>
    <sub-class-of type="application/vnd.sqlite3"/>
    <icon name="rollcall"/>
    <glob pattern="*.recording"/>
    <magic priority="60">
      <match type="string" offset="0" value="SQLite format 3">
        <match type="string" offset="68" value="RlcR"/>
      </match>
    </magic>
  </mime-type>
</mime-info>

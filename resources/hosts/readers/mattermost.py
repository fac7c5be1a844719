# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints where Mattermost keeps its files and its database. Changes nothing, and prints no login.

Arguments: the service, its folder, and the Compose command if Compose runs it. Needs Python 3.6.
"""
import csv
import json
import os
import re
import shlex
import subprocess
import sys
from typing import Any, Callable, Dict, Iterable, List, NamedTuple, Tuple
from urllib.parse import parse_qsl, unquote, urlsplit

SERVICE, HOME, *COMPOSE = sys.argv[1:]
PROGRAMS = ("mattermost", "mmctl", "platform")
facts: List[str] = []
mounts: Dict[str, str] = {}  # the host path of each mount of the server


class Server(NamedTuple):
    folder: str
    arguments: List[str]
    variables: List[str]
    root: str = ""  # of the process, if it runs


def say(name: str, *values: str) -> None:
    if values[0] and all(each.isprintable() and each == each.strip() for each in values):
        facts.append("Site." + name + "=" + "|".join(values))


def attempt(action: Callable[..., Any], *arguments: Any) -> Any:
    """What fails stays unknown. The error is not printed, because it may quote a password."""
    try:
        return action(*arguments)
    except Exception as error:
        if os.geteuid() != 0 and isinstance(error, (PermissionError, subprocess.CalledProcessError)):
            sys.exit("Permission denied")
        return None


def ask(*command: str) -> str:
    return os.fsdecode(subprocess.check_output(command, stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                               cwd="/", timeout=20))


def read(path: str) -> str:
    with open(path, "rb") as file:
        return os.fsdecode(file.read(10_000_000))


def running(pids: Iterable[str]) -> Any:
    """The first of these processes, or of their descendants, that is the server."""
    for pid in pids:
        at = "/proc/" + pid
        if read(at + "/comm") == "mattermost\n":
            return Server(os.readlink(at + "/cwd"), read(at + "/cmdline").split("\0"),
                          read(at + "/environ").split("\0"), at + "/root")
        child = running(read(at + "/task/" + pid + "/children").split())
        if child:
            return child
    return None


def from_systemd() -> Any:
    pid = ask("systemctl", "show", SERVICE, "-p", "MainPID", "--value").strip()
    server = pid != "0" and running([pid])
    if server:
        return server
    unit = SERVICE if SERVICE.endswith(".service") else SERVICE + ".service"
    path = "/org/freedesktop/systemd1/unit/" + re.sub("[^A-Za-z0-9]", lambda c: "_%02x" % ord(c[0]), unit)
    lines = ask("busctl", "--json=short", "get-property", "org.freedesktop.systemd1", path,
                "org.freedesktop.systemd1.Service", "ExecStart", "User", "WorkingDirectory", "Environment",
                "EnvironmentFiles", "UnsetEnvironment", "RootDirectory", "BindPaths")
    starts, user, folder, variables, files, *unusual = (json.loads(line)["data"] for line in lines.splitlines())
    program, arguments = starts[0][:2]
    if any(unusual) or not program.endswith("/mattermost") or "$" in "".join(arguments):
        return None  # only a start would show what these mean
    # A short-lived unit with the same user, folder and files prints what the server would get.
    settings = ["User=" + (user or "root"), "WorkingDirectory=" + re.sub("^!", "-", folder or "/")]
    settings += ["EnvironmentFile=" + "-" * is_optional + name for name, is_optional in files]
    folder, rest = ask("systemd-run", "--quiet", "--pipe", "--wait", "--collect", "--no-ask-password",
                       *("--property=" + each for each in settings), "/bin/sh", "-c",
                       "pwd -P && exec /usr/bin/env -0").split("\n", 1)
    return Server(folder, arguments, variables + rest.split("\0"))


def from_docker() -> Any:
    server = None
    ids = ask(*COMPOSE, "ps", "-aq").split()
    for container in json.loads(ask("docker", "inspect", *ids)) if ids else []:
        config, pid = container["Config"], container["State"]["Pid"]
        service = config["Labels"]["com.docker.compose.service"]
        if config["Labels"].get("com.docker.compose.oneoff") == "True":
            continue
        say("image", service, config["Image"])
        own = {each["Destination"]: os.path.realpath(each["Source"]) for each in container["Mounts"] if each["Source"]}
        for inside, folder in own.items():
            say("mount", service, inside, folder)
        if service == SERVICE:
            mounts.update(own)
            server = pid and attempt(running, [str(pid)]) or Server(
                config["WorkingDir"] or "/", container["Args"], config["Env"])
    return server


def say_planned_mounts() -> None:
    project = json.loads(ask(*COMPOSE, "config", "--format", "json"))
    for service, settings in project["services"].items():
        for each in settings.get("volumes", []):
            folder = each.get("source", "")
            if each["type"] == "volume" and folder:
                folder = ask("docker", "volume", "ls", "--format", "{{.Mountpoint}}", "--filter",
                             "name=^" + re.escape(project["volumes"][folder]["name"]) + "$").strip()
            if folder:
                say("plannedMount", service, os.path.normpath(each["target"]), os.path.realpath(folder))


def mounted(path: str) -> str:
    inside = max((each for each in mounts if (path + "/").startswith(each + "/")), key=len, default="")
    return inside and mounts[inside] + path[len(inside):]


def on_host(path: str, links: int = 0) -> str:
    """Empty if the host does not have it. A link in a container leads to a path of that container."""
    if not COMPOSE:
        return os.path.realpath(path)
    done, parts = "/", path.split("/")
    for index, part in enumerate(parts):
        here = os.path.normpath(os.path.join(done, part))
        if os.path.islink(mounted(here)):
            target = os.path.join(done, os.readlink(mounted(here)), *filter(None, parts[index + 1:]))
            return on_host(target, links + 1) if links < 40 else ""
        done = here
    return mounted(done)


def say_path(name: str, server: Server, written: str) -> None:
    path = os.path.join(server.folder, written)
    found = written and on_host(path)
    # A unit can have mounts of its own, so that the same path is another folder there.
    seen = server.root + found
    if found and (COMPOSE or not os.path.exists(seen) or os.path.samefile(seen, found)):
        say(name, found)


def say_used(name: str, server: Server, written: str) -> None:
    """A folder or file that exists, as it is named and with links resolved."""
    path = os.path.normpath(os.path.join(server.folder, written))
    found = on_host(path)
    if "|" not in path + found and (os.path.isdir(found) or os.path.isfile(found)):
        say("used", name, found if COMPOSE else path, found)


def say_named_files(server: Server, config: Any, variables: Dict[str, str]) -> None:
    """Certificates, logs and all else that a setting names. Mattermost also looks beside its configuration."""
    settings = {"MM_" + section + "_" + key: value for section, keys in (config or {}).items()
                if isinstance(keys, dict) for key, value in keys.items()}
    for name, written in sorted({**settings, **variables}.items()):
        if written and isinstance(written, str) and re.fullmatch(r"MM_\w+(FILE|FILENAME|DIR|DIRECTORY|LOCATION)", name):
            for start in ("", HOME + "/config"):
                attempt(say_used, "file", server, os.path.join(start, written))
    for logs in ("logs", HOME + "/logs"):
        attempt(say_used, "logs", server, logs)


def say_unit_files() -> None:
    """The scripts and variables with which systemd starts the server, if they lie in its folder."""
    keys = "FragmentPath,DropInPaths,EnvironmentFiles,ExecCondition,ExecStartPre,ExecStart,ExecStartPost,ExecStop"
    home = os.path.realpath(HOME) + "/"
    shown = ask("systemctl", "show", SERVICE, "-p", keys)
    for path in sorted(set(re.findall("(?:" + re.escape(HOME) + r")?/[^\s;'\"]+", shown))):
        real = os.path.realpath(path)
        is_inside = path.startswith(HOME + "/") or real.startswith(home)
        if is_inside and os.path.isfile(real) and real not in (home + "bin/" + each for each in PROGRAMS):
            say_used("file", Server("/", [], []), path)


def say_strangers() -> None:
    """What is not the program's, but lies where an upgrade replaces the program."""
    home = os.path.realpath(HOME)
    listed = subprocess.run(["sh", "-c", "dpkg-query -L mattermost || true"], stdout=subprocess.PIPE,
                            stderr=subprocess.DEVNULL, check=False).stdout
    own = {os.path.join(os.path.realpath(os.path.dirname(each)), os.path.basename(each))
           for each in os.fsdecode(listed).splitlines()}
    spared = {home + "/" + each for each in "config data logs plugins client/plugins mmomni".split()}
    own -= spared
    if home + "/bin/mattermost" not in own:  # no list has a tarball's files, but its programs are known
        home += "/bin"
        own = {home + "/" + each for each in PROGRAMS}
    for parent, folders, files in os.walk(home):
        for path in sorted(os.path.join(parent, each) for each in folders + files):
            is_stranger = os.path.islink(path) if path in spared else path not in own
            if is_stranger and not re.match(r"\.?rollcall-", os.path.basename(path)):
                say("stranger", path)
        folders[:] = [each for each in folders if os.path.join(parent, each) in own]


def find_config(server: Server, name: str) -> str:
    """Searches in the order of resolveConfigFilePath() in Mattermost."""
    starts = [server.folder, HOME + "/bin" if COMPOSE else os.path.realpath(HOME + "/bin")]
    places = [os.path.join(start, "../" * up, "config") for start in starts for up in range(5)] + starts
    for path in (os.path.normpath(os.path.join(place, name)) for place in places):
        try:
            os.stat(on_host(path))
            return path
        except (FileNotFoundError, NotADirectoryError):
            continue
    return ""


def database_of(source: str, variables: Dict[str, str]) -> Tuple[str, str, str]:
    if re.match("postgres(ql)?://", source):
        url = urlsplit(source)
        if "@" in re.sub("[?&][a-z_]+=[^&]*", "", source.partition(url.netloc or "://")[2]):
            raise ValueError  # a password with a slash, whose parts would pass for names
        keys = {"host": unquote(url.hostname or ""), "port": str(url.port or ""), "dbname": unquote(url.path[1:])}
        keys.update(parse_qsl(url.query))
    else:
        keys = dict(word.split("=", 1) for word in shlex.split(source))
    host, name, port = (keys.get(key) or variables.get(variable) or "" for key, variable in
                        (("host", "PGHOST"), ("dbname", "PGDATABASE"), ("port", "PGPORT")))
    host = "localhost" if host in ("", "::1") or host.startswith("/") else host
    if not re.fullmatch(r"\w[\w.-]* \w[\w-]* \d*", " ".join((host, name, port))):
        raise ValueError
    return host, name, port


def query(database: Tuple[str, str, str], statement: str) -> List[List[str]]:
    """Only for a database on this host, or in this Compose project."""
    host, name, port = database
    if COMPOSE:
        psql = [*COMPOSE, "exec", "-T", host, "sh", "-c", "exec psql -U \"${POSTGRES_USER:-postgres}\" \"$@\"", "-"]
    elif host in ("localhost", "127.0.0.1"):
        psql = ["runuser", "-u", "postgres", "--", "psql"]
    else:
        raise LookupError
    csv.field_size_limit(10_000_000)
    return list(csv.reader(ask(*psql, "-Xqw", "-p", port or "5432", "-d", name, "-c", "SET search_path = pg_catalog",
                               "-c", "COPY " + statement + " TO STDOUT (FORMAT csv)").splitlines(True)))


def say_postgres(database: Tuple[str, str, str]) -> None:
    if COMPOSE:
        say("postgres", ask(*COMPOSE, "exec", "-T", database[0], "postgres", "--version").split()[2])
    else:
        say("postgres", *query(database, "(SELECT setting, pg_database_size(current_database()) / 1048576 "
                                         "FROM pg_settings WHERE name = $$server_version$$)")[0])


def load_config(server: Server, place: str, variables: Dict[str, str]) -> Any:
    if re.match("(postgres|postgresql|mysql)://", place):
        say("config", "database")
        # Unlike SELECT, this runs no view that the owner of the database could have put there.
        rows = query(database_of(place, variables), "public.configurations (active, value)")
        text = next(value for active, value in rows if active == "t")
    else:
        path = find_config(server, place)
        say_path("configFile", server, path)
        if path:
            say_used("configFile", server, path)
        text = read(on_host(path) if path else "")
    return json.loads(text, object_hook=lambda pairs: {key.upper(): value for key, value in pairs.items()})


def say_server(server: Server) -> None:
    variables = {name.upper(): value for name, _, value in (each.partition("=") for each in server.variables)}
    options = re.findall("\0(?:--config[=\0]|-c[=\0]?)([^\0]*)", "\0" + "\0".join(server.arguments))
    place = "".join(options[-1:]) or variables.get("MM_CONFIG") or "config.json"
    config = attempt(load_config, server, place, variables)

    def setting(section: str, key: str, default: str) -> str:
        written = "" if config is None else (config.get(section) or {}).get(key) or default
        return variables.get("MM_" + section + "_" + key, written)

    uploads = setting("FILESETTINGS", "DIRECTORY", "./data/")
    say("workFolder", server.folder)
    say("store", setting("FILESETTINGS", "DRIVERNAME", "local"))
    say("dataSetting", uploads)
    for name, written in (("configFolder", HOME + "/config"), ("dataFolder", uploads),
                          ("pluginFolder", setting("PLUGINSETTINGS", "DIRECTORY", "./plugins")),
                          ("webPluginFolder", setting("PLUGINSETTINGS", "CLIENTDIRECTORY", "./client/plugins"))):
        attempt(say_path, name, server, written)
        if written:
            attempt(say_used, name, server, written)
    attempt(say_named_files, server, config, variables)
    database = database_of(setting("SQLSETTINGS", "DATASOURCE", "") or place, variables)
    say("database", *database)
    say_postgres(database)
    archives, others = query(database, "(SELECT current_setting($$archive_mode$$), string_agg(DISTINCT datname, $$ $$) "
                                       "FROM pg_stat_activity WHERE backend_type = $$client backend$$ "
                                       "AND datname NOT IN (current_database(), $$postgres$$))")[0]
    say("archive", archives)
    say("otherDatabases", others)


found = attempt(from_docker if COMPOSE else from_systemd)
if found:
    attempt(say_server, found)
if COMPOSE:
    attempt(say_planned_mounts)
else:
    attempt(say_unit_files)
    attempt(say_strangers)
sys.stdout.buffer.write("".join(each + "\n" for each in facts).encode())

# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# DatabaseGuard passes connections of Qt's driver to SQLite's own functions, so both must use one library.
find_library(ROLLCALL_SQLITE sqlite3 REQUIRED)
find_path(ROLLCALL_SQLITE_INCLUDE sqlite3.h REQUIRED)
if(CMAKE_CROSSCOMPILING OR ROLLCALL_SQLITE_CHECKED STREQUAL "${Qt6Sql_DIR} ${ROLLCALL_SQLITE}")
  return()
endif()

try_run(ROLLCALL_SQLITE_STATUS ROLLCALL_SQLITE_COMPILED SOURCE_FROM_CONTENT same_sqlite.cpp [[
#include <QCoreApplication>
#include <QSqlDatabase>
#include <sqlite3.h>
static bool isShared = false;
static int onOpen(sqlite3 *, char **, const sqlite3_api_routines *) { isShared = true; return SQLITE_OK; }
int main(int argc, char **argv)
{
    QCoreApplication application(argc, argv);
    sqlite3_auto_extension(reinterpret_cast<void (*)()>(onOpen));
    QSqlDatabase database = QSqlDatabase::addDatabase("QSQLITE");
    database.setDatabaseName(":memory:");
    return !database.open() ? 1 : isShared ? 0 : 2;
}
]] CMAKE_FLAGS -DINCLUDE_DIRECTORIES=${ROLLCALL_SQLITE_INCLUDE} LINK_LIBRARIES Qt6::Sql ${ROLLCALL_SQLITE})
if(NOT ROLLCALL_SQLITE_COMPILED OR NOT ROLLCALL_SQLITE_STATUS MATCHES "^[02]$")
  message(WARNING "Qt's SQLite driver could not be tried. Rollcall needs it to run, built with ${ROLLCALL_SQLITE}.")
elseif(ROLLCALL_SQLITE_STATUS EQUAL 2)
  message(FATAL_ERROR "Qt's SQLite driver does not use ${ROLLCALL_SQLITE}. Use your distribution's Qt, or one "
                      "configured with -system-sqlite, or name the driver's library with -DROLLCALL_SQLITE=PATH.")
else()
  set(ROLLCALL_SQLITE_CHECKED "${Qt6Sql_DIR} ${ROLLCALL_SQLITE}" CACHE INTERNAL "")
endif()

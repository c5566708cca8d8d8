"""Connects the Python engines to the table bucket `lake`, as docs/tables.md describes."""
import importlib
import os
import pathlib

import duckdb
from pyiceberg.catalog.rest import RestCatalog

KEY, SECRET = 'MAINKEY', 'main-secret'
for name in [name for name in os.environ if name.startswith('AWS_')]:
    del os.environ[name]


def pyiceberg(uri):
    return RestCatalog('lake', uri=uri, warehouse='lake', credential=KEY + ':' + SECRET)


def duck(uri):
    connection = duckdb.connect()
    for extension in ('httpfs', 'avro', 'iceberg'):
        folder = pathlib.Path(importlib.import_module('duckdb_extension_' + extension).__path__[0])
        connection.sql("LOAD '%s'" % next(folder.rglob('*.duckdb_extension')))
    connection.sql("ATTACH 'lake' AS lake (TYPE iceberg, ENDPOINT '%s', CLIENT_ID '%s', CLIENT_SECRET '%s')" % (uri, KEY, SECRET))
    return connection


def clickhouse(session, uri):
    session.query('SET allow_experimental_database_iceberg=1, allow_experimental_insert_into_iceberg=1')
    session.query("CREATE DATABASE IF NOT EXISTS lake ENGINE=DataLakeCatalog('%s/v1') SETTINGS catalog_type='rest', warehouse='lake', "
                  "catalog_credential='%s:%s'" % (uri, KEY, SECRET))

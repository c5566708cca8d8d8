"""shared.py URI ENGINE...: each engine reads the ids 0, 1, ... of one table and appends the next. Prints their number."""
import sys

import chdb.session
import polars
import pyarrow

import engines

URI = sys.argv[1]
SCHEMA = pyarrow.schema([('id', pyarrow.int64()), ('writer', pyarrow.string())])
catalog = engines.pyiceberg(URI)
catalog.create_namespace_if_not_exists('shop')
catalog.create_table_if_not_exists('shop.shared', SCHEMA)


def table():
    return catalog.load_table('shop.shared')


def ids():
    return sorted(table().scan().to_arrow()['id'].to_pylist())


def with_pyiceberg(row):
    found = ids()
    table().append(pyarrow.table({'id': [row], 'writer': ['pyiceberg']}, SCHEMA))
    return found


def with_duckdb(row):
    with engines.duck(URI) as connection:
        found = [each for each, in connection.sql('SELECT id FROM lake.shop.shared').fetchall()]
        connection.sql("INSERT INTO lake.shop.shared VALUES (%d, 'duckdb')" % row)
    return found


def with_polars(row):
    found = polars.scan_iceberg(table()).collect()['id'].to_list()
    polars.LazyFrame({'id': [row], 'writer': ['polars']}).sink_iceberg(table(), mode='append')
    return found


def with_clickhouse(row=None):
    with chdb.session.Session() as session:
        engines.clickhouse(session, URI)
        found = [int(line) for line in str(session.query('SELECT id FROM lake.`shop.shared`', 'CSV')).split()]
        if row is not None:
            session.query("INSERT INTO lake.`shop.shared` VALUES (%d, 'clickhouse')" % row)
    return found


rows = len(ids())
for engine in sys.argv[2:]:
    seen = sorted(globals()['with_' + engine](rows))
    assert seen == list(range(rows)), '%s read %s instead of %d rows' % (engine, seen, rows)
    rows += 1
assert ids() == sorted(with_clickhouse()) == list(range(rows)), ids()
print(rows)

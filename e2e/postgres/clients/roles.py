"""Checks what an attached app and a read-only role can do. It runs in an instance of the app."""

import os

import psycopg2


def connect(**overrides):
    connection = psycopg2.connect(os.environ["DATABASE_URL"], **overrides)
    connection.autocommit = True
    return connection


def query(connection, sql):
    cursor = connection.cursor()
    cursor.execute(sql)
    return cursor.fetchone()[0] if cursor.description else None


assert query(connect(user="analyst", password="made-up"), "SELECT count(*) FROM visits") == 1

app, other = connect(), connect()
pid = query(other, "SELECT pg_backend_pid()")
assert query(app, f"SELECT query FROM pg_stat_activity WHERE pid = {pid}") == "SELECT pg_backend_pid()"
assert query(app, f"SELECT pg_cancel_backend({pid})")

query(app, "ALTER ROLE CURRENT_USER SET statement_timeout = '50s'")
assert query(connect(), "SHOW statement_timeout") == "50s"
query(app, "ALTER ROLE CURRENT_USER RESET statement_timeout")

query(app, "DROP DATABASE IF EXISTS test_app (FORCE)")
query(app, "CREATE DATABASE test_app")
query(connect(dbname="test_app"), "CREATE EXTENSION bloom")
query(app, "DROP DATABASE test_app (FORCE)")
print("passed")

from contextlib import closing

from django.db import connection
from pausing import pause


def pause_at_write(execute, sql, params, many, context):
    if sql.startswith("UPDATE") and '"stock" =' in sql:
        pause()
    return execute(sql, params, many, context)


def call_pausing(function, *args):
    with closing(connection), connection.execute_wrapper(pause_at_write):
        return function(*args)

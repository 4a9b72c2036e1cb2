import re
from contextlib import closing

from django.db import connection
from pausing import pause


def pause_at_write(execute, sql, params, many, context):
    # 名前を囲む記号は、PostgreSQL では "、MySQL では ` である
    if re.match(r'UPDATE .*["`]stock["`] =', sql):
        pause()
    return execute(sql, params, many, context)


def call_pausing(function, *args):
    with closing(connection), connection.execute_wrapper(pause_at_write):
        return function(*args)

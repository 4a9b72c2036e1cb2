from datetime import datetime, timedelta, timezone

from nightly import subtract_shipments

JST = timezone(timedelta(hours=9))


def close_month(tx, day, _start, end):
    if (day + timedelta(days=1)).day != 1:
        return  # 月末の日ではない
    first = datetime(day.year, day.month, 1, tzinfo=JST)
    subtract_shipments(tx, day, first, end)

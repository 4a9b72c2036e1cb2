"""racing_fastapi.py を向ける、async のアプリケーション。"""

import os

from fastapi import FastAPI
from sqlalchemy import text
from sqlalchemy.ext.asyncio import create_async_engine

app = FastAPI()
READ = "SELECT stock FROM demo_items"
engine = create_async_engine(os.environ["RACE_DATABASE_URL"].replace(":", "+psycopg:", 1))


@app.post("/orders")
async def order(quantity: int):
    async with engine.begin() as db:
        stock = await db.scalar(text(READ))
        await db.execute(text(f"UPDATE demo_items SET stock = {stock - quantity}"))
        await db.execute(text(f"INSERT INTO demo_shipments VALUES ({quantity})"))

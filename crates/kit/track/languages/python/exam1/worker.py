"""修了課題 1 で誤りを探す、同僚のワーカー。注文はどれも 1 箱なので、リースは延長しない。"""

from track import *


# ANCHOR: worker
def run(io, worker, order):
    while True:
        name = io.unique(worker)
        reply = io.ask(Acquire(name))
        if isinstance(reply, Granted):
            is_done = process(io, reply.token, order)
            io.ask(Release(name, reply.token))
            if is_done:
                return
        io.sleep(100)


def process(io, token, order):
    read = io.ask(Register(token))
    if not isinstance(read, Value):
        return False
    io.inspect()
    value = max(read.value - order.quantity, 0)
    reply = io.ask(Apply(token, value, order.id))
    if reply is None:
        is_applied = io.ask(Read()) == Value(value)
    else:
        is_applied = reply == Ok()
    if not is_applied:
        return False
    while not io.ship(order.quantity, key=order.id):
        io.sleep(100)
    return True


# ANCHOR_END: worker

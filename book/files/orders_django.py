# レシピ 3: 未処理の注文を、何台かで分担する
import logging

from django.db import transaction
from shop.models import Order

log = logging.getLogger(__name__)


def process_orders(work):
    pending = Order.objects.filter(done=False).order_by("pk")
    failed = []
    for pk in pending.values_list("pk", flat=True):
        try:
            with transaction.atomic(durable=True):
                claim = pending.filter(pk=pk).select_for_update(skip_locked=True)
                if order := claim.first():
                    work(order)  # モデルで書いた分も、done と一緒にコミットする
                    pending.filter(pk=pk).update(done=True)
        except Exception:
            log.exception("注文 %s に失敗した", pk)
            failed.append(pk)
    return failed

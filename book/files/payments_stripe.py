# レシピ 4 の charge を、Stripe の SDK で書いたもの
import json

import stripe

OUTCOMES = {"succeeded": "paid", "requires_action": "pending", "processing": "pending"}


def charge(key, payload):
    try:
        intent = stripe.PaymentIntent.create(
            **json.loads(payload),
            confirm=True,
            idempotency_key=key,
            metadata={"key": key},  # Webhook が、どの請求の結果かを知るため
        )
    except stripe.CardError as error:
        return "declined", error.http_status, error.http_body
    return OUTCOMES[intent.status], 200, intent.last_response.body

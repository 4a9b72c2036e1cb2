python3 -m venv .venv
.venv/bin/pip install -r requirements.txt
lockcheck run --server $DB -- .venv/bin/python adapter.py $DB

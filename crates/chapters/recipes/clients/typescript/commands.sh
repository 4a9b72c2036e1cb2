npm install
npx tsc --strict --skipLibCheck --module nodenext --types node adapter.ts
lockcheck run --server $DB -- node adapter.js $DB

go mod tidy
go build -buildvcs=false -o adapter .
lockcheck run --server $DB -- ./adapter $DB

mvn -q dependency:copy-dependencies -DoutputDirectory=lib
javac -encoding UTF-8 -cp 'lib/*' -d classes Leases.java Adapter.java
lockcheck run --server $DB -- java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp 'classes:lib/*' Adapter $DB

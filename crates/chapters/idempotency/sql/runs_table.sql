CREATE TABLE scheduled_runs (
  job          VARCHAR(100) NOT NULL,
  scheduled_at VARCHAR(30)  NOT NULL,
  PRIMARY KEY (job, scheduled_at)
);

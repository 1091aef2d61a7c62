-- A database in the layout of Heroku Postgres. A superuser runs this.
CREATE ROLE u5tenant LOGIN PASSWORD 'made-up';
GRANT ALL ON SCHEMA public TO u5tenant;
CREATE SCHEMA heroku_ext;
GRANT USAGE ON SCHEMA heroku_ext TO PUBLIC;
CREATE EXTENSION pg_stat_statements SCHEMA heroku_ext;
CREATE EXTENSION postgis SCHEMA heroku_ext;
CREATE EXTENSION vector SCHEMA heroku_ext;
CREATE EXTENSION citext SCHEMA heroku_ext;
SET search_path = public, heroku_ext;
INSERT INTO spatial_ref_sys (srid, proj4text) VALUES (990001, '+proj=longlat +datum=WGS84');

CREATE SCHEMA _heroku;
CREATE TABLE _heroku.private AS SELECT 1 AS n;
CREATE FUNCTION _heroku.validate_extension() RETURNS event_trigger LANGUAGE plpgsql SECURITY DEFINER AS 'BEGIN END';
CREATE EVENT TRIGGER validate_extension ON ddl_command_end WHEN TAG IN ('CREATE EXTENSION') EXECUTE FUNCTION _heroku.validate_extension();

SET ROLE u5tenant;
CREATE TABLE places (id serial PRIMARY KEY, name citext UNIQUE, location geometry(Point, 4326), embedding vector(3));
COMMENT ON TABLE places IS 'Where we deliver';
CREATE INDEX ON places USING gist (location);
CREATE INDEX ON places USING hnsw (embedding vector_l2_ops);
INSERT INTO places (name, location, embedding) VALUES
  ('Zürich', ST_Point(8.54, 47.37, 4326), '[1,0,0]'), ('Lisboa', ST_Point(-9.14, 38.72, 4326), '[0,1,0]'), ('Oslo', ST_Point(10.75, 59.91, 4326), '[0,0,1]');
CREATE TABLE checkins (id serial PRIMARY KEY, place_id int NOT NULL REFERENCES places, client text NOT NULL);

"""Uses the database of heroku.sql through Django: runs migrations, queries both extensions, and commits a row."""

import os
from urllib.parse import parse_qsl, urlsplit

import django
from django.conf import settings
from django.core.management import call_command
from django.db import connection, models, transaction
from django.db.models.expressions import RawSQL

url = urlsplit(os.environ["DATABASE_URL"])
database = {"NAME": url.path[1:], "USER": url.username, "PASSWORD": url.password, "HOST": url.hostname, "PORT": url.port}
settings.configure(
    DATABASES={"default": {"ENGINE": "django.db.backends.postgresql", "OPTIONS": dict(parse_qsl(url.query)), **database}},
    INSTALLED_APPS=["django.contrib.contenttypes", "django.contrib.sessions"],
    USE_TZ=True,
)
django.setup()


class Place(models.Model):
    name = models.TextField()

    class Meta:
        app_label = "shop"
        db_table = "places"


class Checkin(models.Model):
    place = models.ForeignKey(Place, models.PROTECT)
    client = models.TextField()

    class Meta:
        app_label = "shop"
        db_table = "checkins"


call_command("migrate", verbosity=0)
with transaction.atomic(), connection.cursor() as cursor:
    similar = Place.objects.order_by(RawSQL("embedding <-> %s::vector", ["[0,0,2]"]))[0]
    nearest = Place.objects.order_by(RawSQL("ST_Distance(location, ST_Point(%s, %s, 4326))", [-9, 39]))[0]
    Checkin.objects.create(place=nearest, client="django")
    cursor.execute("SELECT current_user")
    print(similar.name, nearest.name, cursor.fetchone()[0])

import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Uses the database of heroku.sql through JDBC: queries both extensions, and commits a row. */
public final class Checkin {
    public static void main(String[] arguments) throws SQLException {
        URI url = URI.create(System.getenv("DATABASE_URL"));
        String[] login = url.getUserInfo().split(":", 2);
        String address = "jdbc:postgresql://" + url.getHost() + ":" + url.getPort() + url.getPath() + "?" + url.getQuery();
        try (Connection database = DriverManager.getConnection(address, login[0], login[1])) {
            database.setAutoCommit(false);
            String similar = first(database, "SELECT name FROM places ORDER BY embedding <-> ?::vector", "[0,0,2]");
            String nearest = first(database, "SELECT name FROM places ORDER BY ST_Distance(location, ST_Point(?, ?, 4326))", -9.0, 39.0);
            String user = first(
                    database, "INSERT INTO checkins (place_id, client) SELECT id, 'jdbc' FROM places WHERE name = ? RETURNING current_user", nearest);
            database.commit();
            System.out.println(similar + " " + nearest + " " + user);
        }
    }

    private static String first(Connection database, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = database.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            ResultSet rows = statement.executeQuery();
            rows.next();
            return rows.getString(1);
        }
    }
}

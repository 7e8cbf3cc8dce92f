package dev.millrace.connector.jdbc.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.Dialects;
import dev.millrace.connector.jdbc.sql.TableName;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class CatalogTest {

    private static final String URL = "jdbc:h2:mem:";

    @Test
    void reads_a_definition_again_if_the_table_is_replaced_meanwhile() throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL);
                Statement statement = connection.createStatement()) {
            statement.execute("create table bills (id int primary key)");

            Catalog.Table found = Catalog.find(connection, losingTheTableOnce(), TableName.in("PUBLIC", "BILLS"));

            assertThat(found.primaryKey()).containsExactly("ID");
        }
    }

    /** Returns H2's dialect, whose first query looks for the types in a table that is gone. */
    private static Dialect losingTheTableOnce() {
        Dialect h2 = Dialects.of(URL);
        var first = new AtomicBoolean(true);
        return (Dialect) Proxy.newProxyInstance(
                Dialect.class.getClassLoader(),
                new Class<?>[] {Dialect.class},
                (proxy, method, arguments) -> method.getName().equals("columnsQuery") && first.getAndSet(false)
                        ? h2.columnsQuery().replace("C.TABLE_NAME, 'TABLE'", "'GONE', 'TABLE'")
                        : method.invoke(h2, arguments));
    }
}

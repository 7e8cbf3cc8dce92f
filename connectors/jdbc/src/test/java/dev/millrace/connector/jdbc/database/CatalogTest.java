package dev.millrace.connector.jdbc.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.Omissions;
import dev.millrace.connector.jdbc.dialect.Dialects;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Test;

class CatalogTest {

    private static final String URL = "jdbc:h2:mem:";

    @Test
    void reads_a_definition_again_if_the_table_is_replaced_meanwhile() {
        try (Database database = Database.connect(new ConnectionConfig(DatabaseTest.settings(URL)))) {
            database.define("create table bills (id int primary key)");

            Catalog.Table found = new Catalog(database, database.dialect(), losingTheTableOnce())
                    .find(TableName.in("PUBLIC", "BILLS"));

            assertThat(found.primaryKey()).containsExactly("ID");
        }
    }

    /** Returns a catalog of H2 whose first query looks for the types in a table that is gone. */
    private static Engine losingTheTableOnce() {
        Engine h2 = Dialects.of(URL).engine();
        var first = new AtomicBoolean(true);
        return new Engine(h2.dialect(), null) {
            @Override
            public String columnsQuery() {
                return first.getAndSet(false)
                        ? h2.columnsQuery().replace("C.TABLE_NAME, 'TABLE'", "'GONE', 'TABLE'")
                        : h2.columnsQuery();
            }

            @Override
            public String foreignKeysQuery() {
                return h2.foreignKeysQuery();
            }

            @Override
            public Found read(Handle handle, TableName table, Omissions omissions) {
                return h2.read(handle, table, omissions);
            }
        };
    }
}

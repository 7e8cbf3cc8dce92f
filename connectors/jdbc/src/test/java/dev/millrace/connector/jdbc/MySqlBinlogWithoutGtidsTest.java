package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The defaults of MySQL 8: no GTIDs, and no cascades in the log. */
@Tag("long")
class MySqlBinlogWithoutGtidsTest extends BinlogSuite {

    @BeforeAll
    void start() {
        server = MySqlServer.start(
                "--gtid-mode=OFF", "--enforce-gtid-consistency=OFF", "--loose-innodb-native-foreign-keys");
    }

    @Override
    String resetStatement() {
        return "reset binary logs and gtids";
    }

    @Test
    void the_position_of_another_server_is_not_resumed() throws Exception {
        Map<String, Object> position = new HashMap<>(begin().log.position());
        position.put("server", UUID.randomUUID().toString());

        assertThat(reader(url).resume(position)).isEqualTo("another server has taken over");
    }
}

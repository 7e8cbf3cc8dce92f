package dev.millrace.connector.jdbc.postgres.log;

import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.millrace.connector.jdbc.PostgresServer;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class PoolerTest {

    @Test
    void a_slow_login_is_not_taken_for_a_full_pool() {
        String url = PostgresServer.newDatabase() + "&options=-c%20post_auth_delay=4";
        var config = new JdbcSinkConfig(Map.of("name", "shop", "connection.url", url));

        assertThatNoException().isThrownBy(() -> Pooler.requireRoom(config.connection(), false));
    }
}

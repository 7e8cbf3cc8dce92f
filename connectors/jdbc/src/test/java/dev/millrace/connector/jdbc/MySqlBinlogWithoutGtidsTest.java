package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.SampledSuite;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The defaults of MySQL 8: no GTIDs, and no cascades in the log. */
@Tag("long")
@SampledSuite(
        value = 3,
        always = {
            "a_transaction_resumes_behind_any_row",
            "cascades_are_found_through_tables_that_are_not_followed",
            "a_restart_is_resumed_and_a_crash_only_if_commits_are_synced",
            "a_purged_log_is_not_resumed",
            "a_reset_log_is_not_resumed_even_if_it_has_grown_past_the_position"
        })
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

package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import java.sql.SQLException;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** URLs as the settings are checked, without a connection. */
class DialectUrlTest {

    private static void check(String url, String... setting) {
        new JdbcSinkConfig(
                setting.length == 0
                        ? Map.of("name", "shop", "connection.url", url)
                        : Map.of("name", "shop", "connection.url", url, setting[0], setting[1]));
    }

    @Test
    void names_the_remedy_when_mysql_needs_an_encrypted_password() {
        JdbcSinkConfig config =
                new JdbcSinkConfig(Map.of("name", "shop", "connection.url", "jdbc:mysql://127.0.0.1/shop"));
        SQLException failure =
                new SQLException("RSA public key is not available client side (option serverRsaPublicKeyFile not set)");

        assertThat(config.connection().explain(failure)).contains("add sslMode=verify-full to the URL");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://127.0.0.1/shop?socketFactory=x.Y&socketFactoryArg=z",
                "jdbc:postgresql://127.0.0.1/shop?user=a&loggerFile=/tmp/x",
                "jdbc:postgresql://127.0.0.1/shop?SSLFactory=x.Y",
                "jdbc:mysql://127.0.0.1/shop?allowLoadLocalInfile=true",
                "jdbc:mysql://127.0.0.1/shop?%61utoDeserialize=true",
                "jdbc:mysql://(host=127.0.0.1,queryInterceptors=x.Y)/shop",
                "jdbc:mysql://address=(host=127.0.0.1)(autoDeserialize=true)/shop",
                "jdbc:mariadb://127.0.0.1/shop?allowLocalInfile=true",
                "jdbc:mariadb://127.0.0.1/shop?credentialType=ENV",
                "jdbc:duckdb:shop.duckdb;session_init_sql_file=x.sql",
                "jdbc:duckdb:shop.duckdb; Enable_External_Access=true",
                "jdbc:duckdb: sqlite:shop.db",
                "jdbc:sqlite:shop.db?enable_load_extension=true",
                "jdbc:sqlite::resource:http://127.0.0.1/shop.db"
            })
    void that_can_run_code_or_open_files_are_refused(String url) {
        assertThatThrownBy(() -> check(url))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(
                        "can run code or open files; leave it out, or allow it by starting the worker's JVM");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://127.0.0.1:5433/shop?sslmode=verify-full&sslrootcert=/etc/ca.pem&currentSchema=sales",
                "jdbc:mysql://127.0.0.1/shop?useSSL=false&serverTimezone=UTC",
                "jdbc:mariadb://127.0.0.1/shop?sslMode=trust",
                "jdbc:duckdb:shop.duckdb;memory_limit=4GB;threads=8",
                "jdbc:sqlite:./data/shop.db?journal_mode=WAL"
            })
    void with_ordinary_settings_are_taken(String url) {
        check(url);
    }

    @Test
    void that_no_dialect_knows_need_its_name_and_the_operator_s_leave() {
        assertThatThrownBy(() -> check("jdbc:redshift://127.0.0.1/shop"))
                .hasMessageStartingWith("connection.url: no dialect for 'jdbc:redshift:'");
        assertThatThrownBy(() -> check("jdbc:redshift://127.0.0.1/shop", "dialect.name", "PostgreSqlDatabaseDialect"))
                .hasMessageContaining("whose settings can't be checked");
        assertThatThrownBy(() -> check("jdbc:redshift://127.0.0.1/shop", "dialect.name", "Oracle"))
                .hasMessage("dialect.name: no dialect 'Oracle'; known are postgresql, mysql, sqlite, h2 and duckdb");
        assertThat(new JdbcSinkConfig(Map.of("name", "shop", "connection.url", "jdbc:h2:mem:", "dialect.name", "H2"))
                        .dialect())
                .isNotNull();
    }
}

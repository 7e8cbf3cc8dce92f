package dev.millrace.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JdbcUrlTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgres://db/shop                                       | jdbc:postgresql://db/shop
            postgresql://                                            | jdbc:postgresql://localhost/
            PostgreSQL://u@[::1]:5433/a+b%20c                        | jdbc:postgresql://[::1]:5433/a%2Bb+c
            postgresql://a:1,b/shop?target_session_attrs=read-write  | jdbc:postgresql://a:1,b/shop?targetServerType=primary
            postgresql:///?host=a,b&port=6432&dbname=shop            | jdbc:postgresql://a:6432,b:6432/shop
            postgresql://a,b/shop?port=5433,5434                     | jdbc:postgresql://a:5433,b:5434/shop
            postgresql://u@/shop?hostaddr=192.0.2.7                  | jdbc:postgresql://192.0.2.7/shop
            postgresql://db/s?sslmode=require&channel_binding=require| jdbc:postgresql://db/s?sslmode=require&channelBinding=require
            postgresql://db/s?options=-c%20a%3Db&schema=sales        | jdbc:postgresql://db/s?options=-c+a%3Db&currentSchema=sales
            postgresql://u:${file:/a/b:c}@${env:HOST}:5432/s         | jdbc:postgresql://${env:HOST}:5432/s
            mysql://u:p@a:3306,b/shop?ssl-mode=REQUIRED              | jdbc:mysql://a:3306,b/shop?sslMode=REQUIRED
            mysql://db/shop?ssl={"rejectUnauthorized":true}          | jdbc:mysql://db/shop?sslMode=VERIFY_IDENTITY
            mariadb://db/shop?ssl=False                              | jdbc:mysql://db/shop?sslMode=DISABLED
            mysql://db/shop?ssl_ca=/ca.pem                           | jdbc:mysql://db/shop?serverSslCert=/ca.pem&sslMode=VERIFY_CA
            mysql://db/s?ssl=true&sslaccept=accept_invalid_certs     | jdbc:mysql://db/s?sslMode=REQUIRED
            postgres://db/shop?ssl=true                              | jdbc:postgresql://db/shop?sslmode=require
            jdbc:postgresql://db/shop?user=a&schema=b                | jdbc:postgresql://db/shop?user=a&schema=b
            """)
    void a_url_gets_the_form_of_its_driver(String typed, String translated) {
        assertThat(JdbcUrl.of(typed).url()).isEqualTo(translated);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            me%40corp:p%2Fw%40d@db/shop       | p/w@d
            me@corp:p/w@d#?+:x@db/shop        | p/w@d#?+:x
            me%40corp:a@b?c@db/shop           | a@b?c
            me%40corp:12?x@db/shop            | 12?x
            me%40corp:100%@db/shop            | 100%
            me%40corp:123/x@db:5432/shop      | 123/x
            db:5432/shop?user=me@corp&password=a+b | a+b
            """)
    void the_login_leaves_the_url_whatever_its_characters(String rest, String password) {
        JdbcUrl translated = JdbcUrl.of("postgresql://" + rest);

        assertThat(translated.login()).isEqualTo(Map.of("user", "me@corp", "password", password));
        assertThat(translated.url()).matches("jdbc:postgresql://db(:5432)?/shop");
    }

    @Test
    void the_roots_of_the_system_are_those_of_the_jvm_and_the_name_is_checked() {
        assertThat(JdbcUrl.of("postgresql://db/shop?sslrootcert=system").url())
                .endsWith("?sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory&sslmode=verify-full");
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql://u:secret/shop", "postgresql:///shop?host=/var/run/postgresql"})
    void a_url_that_no_driver_could_open_is_not_translated(String url) {
        assertThat(JdbcUrl.needsTranslation(JdbcUrl.of(url).url())).isTrue();
    }
}

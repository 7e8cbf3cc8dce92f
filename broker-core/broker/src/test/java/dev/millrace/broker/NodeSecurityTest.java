package dev.millrace.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeSecurityTest {

    private static final String BROKER = "process.roles=broker;controller.quorum.bootstrap.servers=a:1;";

    private static BrokerConfig parse(String pairs) {
        Map<String, String> settings = new HashMap<>();
        for (String pair : pairs.split(";")) {
            settings.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
        }
        return BrokerConfig.parse(settings);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "listeners=SSL://:1;listener.name.SSL.ssl.client.auth=required | listener.name.SSL.ssl.client.auth names no listener",
                "listeners=SSL://:1;listener.name.outer.ssl.client.auth=required | listener.name.outer.ssl.client.auth names no listener",
                "listeners=SSL://:1;listener.name.ssl.ssl.client.auth=true | listener.name.ssl.ssl.client.auth=true: expected",
                "listeners=SSL://:1;listener.name.ssl.ssl.client.aut=required"
                        + " | Unknown setting listener.name.ssl.ssl.client.aut. Did you mean listener.name.ssl.ssl.client.auth?",
                "listeners=SSL://:1;listener.name.ssl.client.auth=required"
                        + " | Unknown setting listener.name.ssl.client.auth. Did you mean listener.name.ssl.ssl.client.auth?",
                "listeners=SSL://:1;principal.builder.class=a.B;ssl.client.aut=required | Unknown setting ssl.client.aut. Did you",
                "listeners=SASL_SSL://:1;delegation.token.secret.key=k | delegation.token.secret.key is set, but",
                "ssl.client.auth=required | ssl.client.auth is set, but no listener has TLS",
                "listener.name.other.ssl.client.auth=required | listener.name.other.ssl.client.auth is set, but no",
                "listeners=SASL_PLAINTEXT://:1;ssl.keystore.location=k | ssl.keystore.location is set, but no listener has TLS",
                "sasl.enabled.mechanisms=PLAIN | sasl.enabled.mechanisms is set, but no listener asks for a login",
                "listeners=SSL://:1;listener.name.ssl.plain.sasl.jaas.config=j | listener.name.ssl.plain.sasl.jaas.config is set",
                "listeners=SSL://:1,PLAINTEXT://:2;listener.name.plaintext.ssl.client.auth=required"
                        + " | listener.name.plaintext.ssl.client.auth is set, but the listener PLAINTEXT has PLAINTEXT",
                "listeners=SASL_SSL://:1,SSL://:2;listener.name.ssl.sasl.enabled.mechanisms=PLAIN"
                        + " | listener.name.ssl.sasl.enabled.mechanisms is set, but the listener SSL has SSL",
                "super.users=User:admin | super.users is set, but every client may do everything",
                "allow.everyone.if.no.acl.found=false | allow.everyone.if.no.acl.found is set, but every client",
                BROKER
                        + "listeners=SSL://:1;inter.broker.listener.name=SSL | listener.security.protocol.map has no CONTROLLER",
                BROKER + "inter.broker.listener.name=PLAINTEXT;security.inter.broker.protocol=SSL"
                        + " | security.inter.broker.protocol=SSL: brokers connect to the listener PLAINTEXT, which is PLAINTEXT",
            })
    void refuses_a_setting_that_it_would_not_enforce(String settings, String message) {
        assertThatThrownBy(() -> Broker.start(parse(settings)).close())
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.client.auth=none",
                "ssl.enabled.protocols=TLSv1.3",
                "sasl.enabled.mechanisms=GSSAPI",
                "sasl.enabled.mechanisms=PLAIN;listeners=SSL://:1;ssl.client.auth=required;ssl.truststore.location=t",
                "allow.everyone.if.no.acl.found=true",
                "delegation.token.secret.key=k"
            })
    void only_reports_an_unused_setting_that_leaves_nothing_open(String settings) {
        BrokerConfig config = parse(settings);

        config.requireProtection();

        assertThat(config.notices())
                .singleElement()
                .asString()
                .startsWith("Setting " + settings.substring(0, settings.indexOf('=')) + " has no effect");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "listeners=SASL_SSL://:1;ssl.client.auth=required | Setting ssl.client.auth has no effect",
                "listeners=SSL://:1;ssl.client.auth=required | Listener SSL accepts client certificates of all public"
            })
    void reports_a_check_of_certificates_that_is_weaker_than_it_looks(String settings, String notice) {
        assertThat(parse(settings).notices()).singleElement().asString().startsWith(notice);
    }

    @ParameterizedTest
    @CsvSource({
        "listeners=SSL://:1, true",
        "listeners=SSL://:1;ssl.client.auth=requested, true",
        "listeners=SSL://:1;ssl.client.auth=required;listener.name.ssl.ssl.client.auth=none, true",
        "listeners=SSL://:1;ssl.client.auth=required, false",
        "listeners=SASL_PLAINTEXT://:1, false"
    })
    void takes_only_sasl_and_required_certificates_for_a_login(String settings, boolean warns) {
        assertThat(parse(settings).security().exposure().isPresent()).isEqualTo(warns);
    }

    @Test
    void a_secured_standalone_node_may_have_the_controller_listener_of_a_later_cluster() {
        BrokerConfig config = parse(
                "listeners=SSL://127.0.0.1:1,CONTROLLER://:2;"
                        + "listener.security.protocol.map=SSL:SSL,CONTROLLER:SSL;listener.name.controller.ssl.client.auth=required");

        assertThat(config.notices()).isEmpty();
    }

    @Test
    void does_not_count_the_controller_listener_of_a_standalone_node() {
        BrokerConfig config = parse("listeners=PLAINTEXT://127.0.0.1:1,CONTROLLER://:2;"
                + "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:SSL");

        assertThat(config.notices()).singleElement().asString().contains("CONTROLLER is SSL, which secures nothing");
        assertThat(config.security().secured()).isEmpty();
        assertThat(config.security().exposure()).isEmpty();
    }

    @Test
    void warns_once_of_all_listeners_beyond_loopback_without_a_login() {
        BrokerConfig config = parse("listeners=PLAINTEXT://0.0.0.0:1,LOCAL://localhost:2,CONTROLLER://:3;"
                + "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,LOCAL:PLAINTEXT,CONTROLLER:PLAINTEXT;"
                + "controller.quorum.voters=1@a:3,2@b:3");

        assertThat(config.security().exposure().orElseThrow())
                .startsWith("Other machines can connect to PLAINTEXT://0.0.0.0:1 and CONTROLLER://:3 without a login");
    }
}

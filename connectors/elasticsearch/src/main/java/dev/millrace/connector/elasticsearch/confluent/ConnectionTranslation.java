package dev.millrace.connector.elasticsearch.confluent;

import dev.millrace.connector.support.ForeignSettings;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/** Translates the settings with which Confluent's sink reaches the cluster. */
final class ConnectionTranslation {

    private static final String URL = "connection.url";
    private static final String PROTOCOL = "elastic.security.protocol";
    private static final String SSL = "elastic.https.ssl.";
    private static final String HOST_CHECK = SSL + "endpoint.identification.algorithm";
    private static final List<String> TIMEOUTS = List.of("connection.timeout.ms", "read.timeout.ms");

    private static final String NO_KERBEROS = "set connection.username and connection.password, or connection.api.key";
    private static final String NO_PEM = "put certificates and keys into a store of the type PKCS12 or JKS";
    private static final String JVM_TLS = "remove it, and configure TLS in the JVM's java.security";

    private ConnectionTranslation() {}

    static ForeignSettings define(ConfigDef own) {
        ForeignSettings settings = new ForeignSettings(own);
        for (String timeout : TIMEOUTS) {
            settings.define(
                    timeout,
                    ConfigDef.Type.INT,
                    own.defaultValues().get(timeout),
                    ConfigDef.Range.atLeast(0),
                    "The longest wait in milliseconds; 0 for no limit.");
        }
        return settings.define(
                        PROTOCOL,
                        ConfigDef.Type.STRING,
                        "PLAINTEXT",
                        ConfigDef.CaseInsensitiveValidString.in("PLAINTEXT", "SSL"),
                        "With PLAINTEXT, the settings that begin with " + SSL + " are ignored.")
                .define(HOST_CHECK, ConfigDef.Type.STRING, "https", null, "When empty, certificates may name any host.")
                .lacking("proxy.host", ConfigDef.Type.STRING, "name the cluster, or a reverse proxy, in " + URL)
                .lacking("kerberos.user.principal", ConfigDef.Type.STRING, NO_KERBEROS)
                .lacking("kerberos.keytab.path", ConfigDef.Type.STRING, NO_KERBEROS)
                .lacking(SSL + "keystore.type", ConfigDef.Type.STRING, NO_PEM, "JKS", "PKCS12")
                .lacking(SSL + "truststore.type", ConfigDef.Type.STRING, NO_PEM, "JKS", "PKCS12")
                .lacking(SSL + "keystore.key", ConfigDef.Type.PASSWORD, NO_PEM)
                .lacking(SSL + "keystore.certificate.chain", ConfigDef.Type.PASSWORD, NO_PEM)
                .lacking(SSL + "truststore.certificates", ConfigDef.Type.PASSWORD, NO_PEM)
                .lacking(SSL + "cipher.suites", ConfigDef.Type.STRING, JVM_TLS)
                .lacking(SSL + "provider", ConfigDef.Type.STRING, JVM_TLS)
                .lacking(SSL + "engine.factory.class", ConfigDef.Type.STRING, JVM_TLS)
                .define("proxy.password", ConfigDef.Type.PASSWORD, null, null, "Accepted and without effect.")
                .withoutEffect(
                        "proxy.port",
                        "proxy.username",
                        SSL + "protocol",
                        SSL + "enabled.protocols",
                        SSL + "keymanager.algorithm",
                        SSL + "trustmanager.algorithm",
                        SSL + "secure.random.implementation");
    }

    /** Changes the settings in {@code own}. */
    static void translate(AbstractConfig given, Map<String, String> own) {
        List<String> urls = given.getList(URL);
        if (!urls.stream().allMatch(url -> url.contains("://"))) {
            own.put(
                    URL,
                    urls.stream()
                            .map(url -> url.contains("://") ? url : "http://" + url)
                            .collect(Collectors.joining(",")));
        }
        TIMEOUTS.forEach(timeout -> own.replace(timeout, "0", String.valueOf(Integer.MAX_VALUE)));
        if (given.getString(PROTOCOL).equalsIgnoreCase("PLAINTEXT")) {
            own.keySet().removeIf(name -> name.startsWith(SSL));
        } else if (given.getString(HOST_CHECK).isEmpty()) {
            own.putIfAbsent("elastic.https.verify.host", "false");
        }
    }
}

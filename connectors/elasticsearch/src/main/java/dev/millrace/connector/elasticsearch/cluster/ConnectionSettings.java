package dev.millrace.connector.elasticsearch.cluster;

import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The definitions of the settings that source and sink share: how to reach the cluster. */
public final class ConnectionSettings {

    public static final String URL = "connection.url";
    public static final String USER = "connection.username";
    static final String PASSWORD = "connection.password";
    static final String API_KEY = "connection.api.key";
    static final String CONNECT_TIMEOUT_MS = "connection.timeout.ms";
    static final String READ_TIMEOUT_MS = "read.timeout.ms";
    static final String COMPRESSION = "connection.compression";
    static final String TRUSTSTORE = "elastic.https.ssl.truststore.location";
    static final String TRUSTSTORE_PASSWORD = "elastic.https.ssl.truststore.password";
    static final String KEYSTORE = "elastic.https.ssl.keystore.location";
    static final String KEYSTORE_PASSWORD = "elastic.https.ssl.keystore.password";
    static final String KEY_PASSWORD = "elastic.https.ssl.key.password";
    static final String VERIFY_HOST = "elastic.https.verify.host";
    static final String MAX_RETRIES = "max.retries";
    static final String RETRY_BACKOFF_MS = "retry.backoff.ms";

    private ConnectionSettings() {}

    /** Adds the address and the user. */
    public static ConfigDef defineAddress(ConfigDef definition) {
        return definition
                .define(
                        URL,
                        ConfigDef.Type.LIST,
                        ConfigDef.NO_DEFAULT_VALUE,
                        Importance.HIGH,
                        "Addresses of the cluster's nodes, such as http://localhost:9200, separated by commas.")
                .define(USER, ConfigDef.Type.STRING, null, Importance.MEDIUM, "The user.")
                .define(PASSWORD, ConfigDef.Type.PASSWORD, null, Importance.MEDIUM, "The user's password.")
                .define(
                        API_KEY,
                        ConfigDef.Type.PASSWORD,
                        null,
                        Importance.MEDIUM,
                        "An API key, encoded in Base64, instead of a user.");
    }

    /** Adds retries, time-outs and certificates. */
    public static ConfigDef defineTransport(ConfigDef definition) {
        return definition
                .define(
                        MAX_RETRIES,
                        ConfigDef.Type.INT,
                        Integer.MAX_VALUE,
                        ConfigDef.Range.atLeast(0),
                        Importance.MEDIUM,
                        "The number of retries after a temporary error, before the task fails. By default a task waits for the"
                                + " cluster as long as necessary.")
                .define(
                        RETRY_BACKOFF_MS,
                        ConfigDef.Type.LONG,
                        100L,
                        ConfigDef.Range.atLeast(0),
                        Importance.LOW,
                        "The pause before the first retry, in milliseconds. It doubles with each retry, up to a minute.")
                .define(
                        CONNECT_TIMEOUT_MS,
                        ConfigDef.Type.INT,
                        1000,
                        ConfigDef.Range.atLeast(1),
                        Importance.LOW,
                        "The longest wait for a connection, in milliseconds.")
                .define(
                        READ_TIMEOUT_MS,
                        ConfigDef.Type.INT,
                        30_000,
                        ConfigDef.Range.atLeast(1),
                        Importance.LOW,
                        "The longest wait for a response, in milliseconds.")
                .define(COMPRESSION, ConfigDef.Type.BOOLEAN, false, Importance.LOW, "Whether requests are compressed.")
                .define(
                        TRUSTSTORE,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.MEDIUM,
                        "A trust store for the certificates of the cluster.")
                .define(
                        TRUSTSTORE_PASSWORD,
                        ConfigDef.Type.PASSWORD,
                        null,
                        Importance.MEDIUM,
                        "The password of the trust store.")
                .define(
                        KEYSTORE,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.MEDIUM,
                        "A key store with a client certificate.")
                .define(
                        KEYSTORE_PASSWORD,
                        ConfigDef.Type.PASSWORD,
                        null,
                        Importance.MEDIUM,
                        "The password of the key store.")
                .define(
                        KEY_PASSWORD,
                        ConfigDef.Type.PASSWORD,
                        null,
                        Importance.LOW,
                        "The password of the key in the key store. Default: that of the store.")
                .define(
                        VERIFY_HOST,
                        ConfigDef.Type.BOOLEAN,
                        true,
                        Importance.LOW,
                        "Whether the certificate of a node must name the host in its address.");
    }
}

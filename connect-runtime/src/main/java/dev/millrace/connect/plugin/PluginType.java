package dev.millrace.connect.plugin;

import dev.millrace.connect.job.AbstractJobConnector;
import java.util.List;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.rest.ConnectRestExtension;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.HeaderConverter;
import org.apache.kafka.connect.transforms.Transformation;
import org.apache.kafka.connect.transforms.predicates.Predicate;

/** The types of plugins, in the order of listings. */
public enum PluginType {
    SINK(SinkConnector.class, "sink", "sink connector", "Connector"),
    SOURCE(SourceConnector.class, "source", "source connector", "Connector"),
    JOB(AbstractJobConnector.class, "job", "job", "Connector"),
    TRANSFORMATION(Transformation.class, "transformation", "transformation", ""),
    PREDICATE(Predicate.class, "predicate", "predicate", ""),
    CONVERTER(Converter.class, "converter", "converter", "Converter"),
    HEADER_CONVERTER(HeaderConverter.class, "header_converter", "header converter", "Converter"),
    CONFIG_PROVIDER(ConfigProvider.class, "configprovider", "config provider", "ConfigProvider"),
    REST_EXTENSION(ConnectRestExtension.class, "rest_extension", "REST extension", "RestExtension"),
    OVERRIDE_POLICY(
            ConnectorClientConfigOverridePolicy.class,
            "connector_client_config_override_policy",
            "client override policy",
            "ConnectorClientConfigOverridePolicy");

    /** The types that {@code connector.class} may name. */
    public static final List<PluginType> CONNECTORS = List.of(SOURCE, SINK, JOB);

    private final Class<?> base;
    private final String id;
    private final String title;
    private final String aliasSuffix;

    PluginType(Class<?> base, String id, String title, String aliasSuffix) {
        this.base = base;
        this.id = id;
        this.title = title;
        this.aliasSuffix = aliasSuffix;
    }

    /** Returns the class or interface that plugins of this type extend. */
    public Class<?> base() {
        return base;
    }

    /** Returns the type's name in the REST API. */
    public String id() {
        return id;
    }

    /** Returns the type's name for messages. */
    public String title() {
        return title;
    }

    /** Returns the simple class name without the common ending of this type. */
    String shortAlias(String simpleName) {
        boolean prunable = simpleName.endsWith(aliasSuffix) && simpleName.length() > aliasSuffix.length();
        return prunable ? simpleName.substring(0, simpleName.length() - aliasSuffix.length()) : simpleName;
    }
}

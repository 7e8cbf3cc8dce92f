package dev.millrace.examples;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The folders of the checkout, as the launcher gives them to Millrace. */
final class BuiltCheckout {

    private static final List<String> PLUGIN_MODULES = List.of(
            "connectors/csv",
            "connectors/datagen",
            "connectors/elasticsearch",
            "connectors/files",
            "connectors/iceberg",
            "connectors/jdbc",
            "connectors/excel",
            "connectors/http",
            "connectors/social",
            "connectors/transforms",
            "schemas/converter",
            "schemas/formats");

    static final String PLUGIN_PATH = PLUGIN_MODULES.stream()
            .map(module -> Checkout.ROOT + "/" + module + "/target/plugins")
            .collect(Collectors.joining(","));

    static final Map<String, String> PROPERTIES = Map.of(
            "millrace.home",
            Checkout.ROOT.toString(),
            "millrace.sql",
            Checkout.ROOT + "/streams-sql/planner/target/lib",
            "millrace.plugin.path",
            PLUGIN_PATH);

    private BuiltCheckout() {}
}

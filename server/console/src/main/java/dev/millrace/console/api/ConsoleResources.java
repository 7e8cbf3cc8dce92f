package dev.millrace.console.api;

import dev.millrace.connect.rest.JsonErrorMapper;
import dev.millrace.console.ConsoleContext;
import java.util.LinkedHashSet;
import java.util.Set;

/** Lists the console's JAX-RS resources. */
public final class ConsoleResources {

    private ConsoleResources() {}

    /** Returns the resources and their providers, to be registered as singletons. No constructor calls the cluster. */
    public static Set<Object> of(ConsoleContext context) {
        Set<Object> resources = new LinkedHashSet<>();
        resources.add(new JsonMapperResolver());
        resources.add(new ClusterErrorMapper());
        resources.add(new JsonErrorMapper());
        resources.add(new AboutResource(context));
        resources.add(new LayoutResource(context.layouts()));
        resources.add(new TopicsResource(context));
        var groups = new GroupsResource(context);
        resources.add(groups);
        resources.add(new NodesResource(context));
        resources.add(new RecordsResource(context));
        resources.add(new QueryResource(context));
        resources.add(new SchemasResource(context));
        resources.add(new PipelinesResource(context));
        resources.add(new ConnectorsResource(context));
        resources.add(new OffsetsResource(context));
        resources.add(new NamesResource(context));
        resources.add(new JobsResource(context, groups));
        return resources;
    }
}

package dev.millrace.console.api;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.console.layout.Layout;
import dev.millrace.console.layout.Layouts;
import dev.millrace.console.layout.Shape;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.jspecify.annotations.Nullable;

/** Lays out the graphs of pages. */
@Path("/console/api/layout")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class LayoutResource {

    private final Layouts layouts;

    LayoutResource(Layouts layouts) {
        this.layouts = layouts;
    }

    @POST
    @Needs(HttpRole.LOOK)
    public Layout layout(@Nullable Shape shape) {
        if (shape == null) {
            throw RequestRefusedException.badRequest("The body is empty: send the graph's nodes and edges");
        }
        return layouts.of(shape);
    }
}

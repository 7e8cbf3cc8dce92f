package dev.millrace.console.api;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.console.ConsoleContext;
import dev.millrace.console.identity.Identity;
import dev.millrace.console.records.Records;
import dev.millrace.console.records.Search;
import dev.millrace.operations.records.format.Draft;
import dev.millrace.operations.records.format.Format;
import dev.millrace.operations.records.format.ShownRecord;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/** Reads and sends the records of a topic, as the user. */
@Path("/console/api/records")
@Produces(MediaType.APPLICATION_JSON)
public final class RecordsResource {

    /** The place of a record that was sent. */
    public record Sent(int partition, long offset) {}

    private final ConsoleContext context;
    private @Nullable Records records;

    RecordsResource(ConsoleContext context) {
        this.context = context;
    }

    /** Changes nothing. It is a POST because a cursor grows with the partitions, and may not fit a URL. */
    @POST
    @Path("search")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(HttpRole.LOOK)
    public Records.Found search(
            @Context Caller caller, @QueryParam("topic") @Nullable String topic, @Nullable Search search) {
        return records().search(Identity.of(caller, context), open(topic), Parameters.required("search", search));
    }

    @GET
    @Path("columns")
    @Needs(HttpRole.LOOK)
    public List<Records.ShownColumn> columns(@Context Caller caller, @QueryParam("topic") @Nullable String topic) {
        return records().columns(Identity.of(caller, context), open(topic));
    }

    @GET
    @Needs(HttpRole.LOOK)
    public ShownRecord record(
            @Context Caller caller,
            @QueryParam("topic") @Nullable String topic,
            @QueryParam("partition") @Nullable Integer partition,
            @QueryParam("offset") @Nullable Long offset,
            @QueryParam("keyFormat") @Nullable String keyFormat,
            @QueryParam("valueFormat") @Nullable String valueFormat,
            @QueryParam("uncommitted") boolean uncommitted) {
        return records()
                .one(
                        Identity.of(caller, context),
                        open(topic),
                        Parameters.required("partition", partition),
                        Parameters.required("offset", offset),
                        new Search.View(Format.named(keyFormat), Format.named(valueFormat), uncommitted));
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(HttpRole.OPERATE)
    public Sent send(@Context Caller caller, @QueryParam("topic") @Nullable String topic, @Nullable Draft draft) {
        RecordMetadata place =
                records().send(Identity.of(caller, context), open(topic), Parameters.required("record", draft));
        return new Sent(place.partition(), place.offset());
    }

    /** No part of these topics can be shown: a filter or another format would reveal what is masked. */
    private String open(@Nullable String topic) {
        String name = Parameters.required("topic", topic);
        if (context.hasSecrets(name)) {
            throw new RequestRefusedException(
                    403,
                    "Topic " + name
                            + " holds the connectors' settings with their secrets: open the connectors instead");
        }
        return name;
    }

    private synchronized Records records() {
        if (records == null) {
            records = context.closeAtStop(new Records(context));
        }
        return records;
    }
}

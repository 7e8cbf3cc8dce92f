import dev.millrace.streams.*;
import java.math.BigDecimal;
import java.time.LocalDate;

public class Sales implements Job {
    record Order(long customerId, BigDecimal amount, LocalDate day) {}

    record Customer(long id, String country) {}

    record Sale(String country, long orders, BigDecimal total, LocalDate lastDay) {}

    public Topology build(JobContext context) {
        var builder = new StreamsBuilder();
        var customers = builder.table("customers", Customer.class, Customer::id);
        builder.stream("orders", Order.class)
                .selectKey((key, order) -> order.customerId())
                .join(customers, (order, customer) -> new Sale(customer.country(), 1, order.amount(), order.day()))
                .groupBy((key, sale) -> sale.country())
                .reduce((a, b) ->
                        new Sale(a.country(), a.orders() + b.orders(), a.total().add(b.total()), b.lastDay()))
                .toStream()
                .to("sales");
        return builder.build();
    }
}

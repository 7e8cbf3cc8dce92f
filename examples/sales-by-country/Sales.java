import dev.millrace.streams.*;
import java.math.BigDecimal;

/** Counts and sums the orders of each country. */
public class Sales implements Job {

    record Order(long customerId, BigDecimal amount) {}

    record Customer(String country) {}

    record Total(String country, long orders, BigDecimal amount) {
        Total plus(Total other) {
            return new Total(country, orders + other.orders, amount.add(other.amount));
        }
    }

    @Override
    public Topology build(JobContext context) {
        var builder = new StreamsBuilder();
        var customers = builder.table("customers", Long.class, Customer.class);
        builder.stream("orders", Order.class)
                .selectKey((key, order) -> order.customerId())
                .join(customers, (order, customer) -> new Total(customer.country(), 1, order.amount()))
                .groupBy((customerId, total) -> total.country())
                .reduce(Total::plus)
                .toStream()
                .to("sales-by-country");
        return builder.build();
    }
}

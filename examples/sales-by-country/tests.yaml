- name: sums the orders of each country exactly
  job: sales
  input:
    customers:
      - {key: 1, value: {country: Germany}}
      - {key: 2, value: {country: Japan}}
      - {key: 3, value: {country: Germany}}
    orders:
      - value: {customer_id: 1, amount: 0.1}
      - value: {customer_id: 2, amount: 64.5}
      - value: {customer_id: 3, amount: 0.2}
  expect.table:
    sales-by-country:
      - {key: Germany, value: {country: Germany, orders: 2, amount: 0.3}}
      - {key: Japan, value: {country: Japan, orders: 1, amount: 64.5}}

- name: leaves out the order of an unknown customer
  job: sales
  input:
    orders:
      - value: {customer_id: 9, amount: 1.5}
  expect:
    sales-by-country: []

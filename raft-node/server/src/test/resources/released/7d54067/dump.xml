<?xml version="1.0" encoding="UTF-8"?>
<log>
  <userCommand><timestamp>1798558470150</timestamp><server>n1</server><transactionNum>1000000000000</transactionNum><command>ADD</command><username>alice</username><funds>100.00</funds></userCommand>
  <accountTransaction><timestamp>1798558470150</timestamp><server>n1</server><transactionNum>1000000000000</transactionNum><action>add</action><username>alice</username><funds>100.00</funds></accountTransaction>
  <userCommand><timestamp>1798558473298</timestamp><server>n1</server><transactionNum>1000000000001</transactionNum><command>ADD</command><username>bob</username><funds>2500.00</funds></userCommand>
  <accountTransaction><timestamp>1798558473298</timestamp><server>n1</server><transactionNum>1000000000001</transactionNum><action>add</action><username>bob</username><funds>2500.00</funds></accountTransaction>
  <quoteServer><timestamp>1798558477881</timestamp><server>proxy1</server><transactionNum>1000000000002</transactionNum><price>19.84</price><stockSymbol>ABC</stockSymbol><username>bob</username><quoteServerTime>1798558477817</quoteServerTime><cryptokey>3+t70esuaV6lES9HjsQRLwZ6TSiMK6j+WNwN2gzs+jnW8OgHg6jtaw==</cryptokey></quoteServer>
  <userCommand><timestamp>1798558477991</timestamp><server>n1</server><transactionNum>1000000000002</transactionNum><command>BUY</command><username>bob</username><stockSymbol>ABC</stockSymbol><funds>1000.00</funds></userCommand>
  <userCommand><timestamp>1798558481574</timestamp><server>n1</server><transactionNum>1000000000003</transactionNum><command>COMMIT_BUY</command><username>bob</username></userCommand>
  <accountTransaction><timestamp>1798558481574</timestamp><server>n1</server><transactionNum>1000000000003</transactionNum><action>remove</action><username>bob</username><funds>992.00</funds></accountTransaction>
  <userCommand><timestamp>1798558525451</timestamp><server>n1</server><transactionNum>1000000000004</transactionNum><command>ADD</command><username>alice</username><funds>900.00</funds></userCommand>
  <accountTransaction><timestamp>1798558525451</timestamp><server>n1</server><transactionNum>1000000000004</transactionNum><action>add</action><username>alice</username><funds>900.00</funds></accountTransaction>
  <userCommand><timestamp>1798558533346</timestamp><server>n1</server><transactionNum>1000000000005</transactionNum><command>ADD</command><username>bob</username><funds>7.00</funds></userCommand>
  <accountTransaction><timestamp>1798558533346</timestamp><server>n1</server><transactionNum>1000000000005</transactionNum><action>add</action><username>bob</username><funds>7.00</funds></accountTransaction>
</log>

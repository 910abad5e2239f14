package io.discovery.api.catalog;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.http.HttpProblem;
import io.discovery.catalog.Command;
import io.discovery.catalog.Operation;
import io.discovery.catalog.Operation.Fault;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionBodyTest {
  private static TransactionBody.Content read(
      String body, Function<List<Operation>, List<Fault>> denied) {
    return TransactionBody.read(body.getBytes(StandardCharsets.UTF_8), id -> id, denied);
  }

  private static int size(List<Operation> operations) {
    return assertInstanceOf(Command.KvPut.class, operations.getFirst().change()).value().length;
  }

  @ParameterizedTest
  @CsvSource({"1, MQ==, 4", "1, Mg, 4", "0, AP8=, 2", "0, AP8, 2", "130000, '', 390000"})
  void aValueIsDecodedOnlyAfterThePermissionsAreChecked(int groups, String end, int bytes) {
    String body =
        "[{'KV': {'Verb': 'set', 'Key': 'a', 'Value': '%s'}}]"
            .formatted("YWJj".repeat(groups) + end)
            .replace('\'', '"');
    List<Integer> sizes = new ArrayList<>();
    Function<List<Operation>, List<Fault>> permits =
        operations -> {
          sizes.add(size(operations));
          return List.of();
        };
    sizes.add(size(read(body, permits).operations()));
    assertEquals(List.of(0, bytes), sizes);
    assertEquals(List.of(), read(body, _ -> List.of(new Fault(0, "denied"))).operations());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          {}                                            | a transaction must be a JSON list: write its operations between
          [null]                                        | [0] is not an operation: write {"KV"
          [{"Key": 1}]                                  | [0].KV: is missing, and so are Node, Service and Check
          [{"KV": {"Verb": "set", "Key": "a", "Value": "?"}}] | is not Base64 ("?"); encode the value
          [{"KV": {"Verb": "get", "Key": "a", "Value": "MQ="}}] | is not Base64
          [{"KV": {"Verb": "cas", "Key": "a", "Index": -1}}]  | is not a whole number from 0 to 2^64-1
          """)
  void anInvalidTransactionIsRefusedWithTheReason(String body, String why) {
    HttpProblem refused = assertThrows(HttpProblem.class, () -> read(body, _ -> List.of()));
    assertEquals(400, refused.status());
    assertContains(refused.responseText(), why);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          {"KV": {"Verb": "put", "Key": "a"}}  | unknown KV verb | ("put"); write set, cas
          {"KV": {"Verb": "set"}}              | Must provide key | [1].KV.Key: is missing; write the key
          {"Node": {"Verb": "get"}}            | Must provide node | [1].Node.Node: is missing; add it as a JSON object
          {"Node": {"Verb": "set", "Node": {"Node": "a", "ID": "1"}}} | Bad node ID | is not a UUID
          {"Service": {"Verb": "get", "Service": {"ID": "a"}}} | Missing node registration | write the name of the node
          {"Service": {"Verb": "set", "Node": "a", "Service": {"ID": "a"}}} | Must provide service name | a service needs a name
          {"Check": {"Verb": "set", "Check": {"Node": "a"}}} | Missing check | a check needs an id or a name
          {"Check": {"Verb": "drop", "Check": {"Node": "a", "CheckID": "b"}}} | unknown Check verb | write set, cas, get, delete or delete-cas
          """)
  void anInvalidOperationIsReportedWithItsPosition(String operation, String words, String remedy) {
    String body = "[{\"KV\": {\"Verb\": \"get\", \"Key\": \"a\"}}, " + operation + "]";
    List<Fault> faults = read(body, _ -> List.of()).faults();
    assertEquals(List.of(1), faults.stream().map(Fault::operation).toList());
    String why = faults.getFirst().why();
    assertTrue(why.startsWith(words) && why.contains(remedy), why);
  }
}

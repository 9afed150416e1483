import org.openapitools.client.ApiClient;
import org.openapitools.client.api.DefaultApi;
import org.openapitools.client.model.*;

/** Calls a custom state machine through a generated client: see .ci/try-openapi-generator. */
final class BookstoreUsage {
  public static void main(String[] arguments) throws Exception {
    DefaultApi api = new DefaultApi(new ApiClient().setBasePath(arguments[0]));
    var book = api.callLookup(new ProtoBookstoreLookupRequest().item(2), null, null).getReply();

    var order = api.callBuy("ann", "k", new ProtoBookstoreBuyRequest().item(2), null).getReply();

    assert order.getBook().getStock() == book.getStock() - 1 : order;
    var search = new ProtoBookstoreSearchRequest().topic(book.getTopic());
    assert api.callSearch(search, null, null).getReply().getBooks().contains(order.getBook());
  }
}

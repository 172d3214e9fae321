using Marten;
using Xunit;

namespace Bank;

/// <summary>A bank account: domain, wiring and test.</summary>
public class Account
{
    public Guid Id { get; set; }
    public long Balance { get; set; }

    public void Apply(Deposited deposited) => Balance += deposited.Amount;

    public void Apply(Withdrawn withdrawn) => Balance -= withdrawn.Amount;

    public Deposited Deposit(long amount) => new(amount);

    public Withdrawn Withdraw(long amount) =>
        amount > Balance
            ? throw new InvalidOperationException($"insufficient funds: the balance is {Balance}")
            : new(amount);
}

public record Deposited(long Amount);

public record Withdrawn(long Amount);

public class AccountTest
{
    [Fact]
    public void RejectsAnOverdraft()
    {
        var account = new Account();
        account.Apply(new Deposited(100));
        Assert.Equal(new Withdrawn(30), account.Withdraw(30));
        var refusal = Assert.Throws<InvalidOperationException>(() => account.Withdraw(101));
        Assert.Equal("insufficient funds: the balance is 100", refusal.Message);
    }

    [Fact]
    public async Task StoresEvents()
    {
        var address = Environment.GetEnvironmentVariable("POSTGRES")!;
        using var store = DocumentStore.For(address);
        var id = Guid.NewGuid();
        await Handle(store, id, account => account.Deposit(100));
        await Handle(store, id, account => account.Withdraw(30));
        await using var session = store.LightweightSession();
        var account = await session.Events.AggregateStreamAsync<Account>(id);
        Assert.Equal(70, account!.Balance);
    }

    private static async Task Handle(IDocumentStore store, Guid id, Func<Account, object> command)
    {
        await using var session = store.LightweightSession();
        var stream = await session.Events.FetchForWriting<Account>(id);
        stream.AppendOne(command(stream.Aggregate ?? new Account { Id = id }));
        await session.SaveChangesAsync();
    }
}

// Runs franz-go's kfake as a program, for Sunder's kfake target. One process hosts all brokers.
package main

import (
	"flag"
	"log"
	"net"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kversion"
)

// advertising overrides the address of a listener, because kfake advertises the result of Addr.
type advertising struct {
	net.Listener
	address net.Addr
}

func (l advertising) Addr() net.Addr { return l.address }

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	listen := flag.String("listen", "127.0.0.1:9092", "comma-separated listen addresses, one for each broker")
	advertise := flag.String("advertise", "127.0.0.1:9092", "comma-separated advertised addresses, one for each broker")
	data := flag.String("data", "", "log directory; by default, logs are kept in memory")
	as := flag.String("as", "", "support only the API versions of this Kafka release")
	lose := flag.Bool("lose", false, "planted defect: truncate each segment by half at startup")
	flag.Parse()

	if *lose {
		for _, segment := range must(filepath.Glob(*data + "/partitions/*/*.dat")) {
			must(0, os.Truncate(segment, must(os.Stat(segment)).Size()/2))
		}
	}
	listeners, advertised := strings.Split(*listen, ","), strings.Split(*advertise, ",")
	options := []kfake.Opt{
		kfake.NumBrokers(len(listeners)),
		kfake.DataDir(*data),
		kfake.SyncWrites(),
		kfake.WithLogger(kfake.BasicLogger(os.Stdout, kfake.LogLevelWarn)),
		kfake.ListenFn(func(network, _ string) (net.Listener, error) {
			next := advertising{must(net.Listen(network, listeners[0])), must(net.ResolveTCPAddr(network, advertised[0]))}
			listeners, advertised = listeners[1:], advertised[1:]
			return next, nil
		}),
	}
	if *as != "" {
		options = append(options, kfake.MaxVersions(kversion.FromString(*as)))
	}
	defer must(kfake.NewCluster(options...)).Close()

	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM, syscall.SIGINT)
	<-stop
}
